package grpcserver

import (
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	"etcdscope/mvcc"
)

// A member gives one answer, however long it is. Where etcd sends it in pieces, it is cut here.

// snapshot sends the database, and its checksum behind it.
func (f *Server) snapshot(s grpc.ServerStream) error {
	r := new(pb.SnapshotRequest)
	if err := s.RecvMsg(r); err != nil {
		return err
	}
	o, err := f.ask(s.Context(), r)
	if err == nil {
		_, err = o.Backup.WriteTo(&blobs{s, o.Backup.Size})
	}
	return err
}

// blobBytes is how much of a database goes into one message (etcd snapshotSendBufferSize).
const blobBytes = 32 << 10

// blobs sends what is written to it.
type blobs struct {
	to   grpc.ServerStream
	left int64
}

func (b *blobs) Write(data []byte) (int, error) {
	for piece := range slices.Chunk(data, blobBytes) {
		b.left = max(0, b.left-int64(len(piece)))
		m := &pb.SnapshotResponse{RemainingBytes: uint64(b.left), Blob: piece, Version: mvcc.StorageVersion}
		if err := b.to.SendMsg(m); err != nil {
			return 0, err
		}
	}
	return len(data), nil
}

// firstKeys is how many keys the first piece of a range has (etcd initialStreamChunkLimit).
const firstKeys = 10

// rangeStream sends keys in pieces that grow until they are about as large as a request may be. The last has the
// header.
func (f *Server) rangeStream(s grpc.ServerStream) error {
	r := new(pb.RangeRequest)
	if err := s.RecvMsg(r); err != nil {
		return err
	}
	if err := streamable(r); err != nil {
		return err
	}
	rest, err := answer[*pb.RangeResponse](s.Context(), f, r)
	if err != nil {
		return err
	}
	aim := connOf(s.Context()).largest
	for n := firstKeys; len(rest.Kvs) > n; {
		piece := &pb.RangeResponse{Kvs: rest.Kvs[:n]}
		rest.Kvs = rest.Kvs[n:]
		if err := s.SendMsg(&pb.RangeStreamResponse{RangeResponse: piece}); err != nil {
			return err
		}
		if size := proto.Size(piece); size < aim/2 {
			n *= 2
		} else if size > aim*2 {
			n = max(1, n/2)
		}
	}
	return s.SendMsg(&pb.RangeStreamResponse{RangeResponse: rest})
}

// fragments cuts the events of an answer so that each piece is smaller than most bytes, or has one event.
func fragments(r *pb.WatchResponse, most int) (pieces []*pb.WatchResponse) {
	empty := &pb.WatchResponse{Header: r.Header, WatchId: r.WatchId, Fragment: true}
	from, size := 0, proto.Size(empty)
	for i := range r.Events {
		one := proto.Size(&pb.WatchResponse{Events: r.Events[i : i+1]})
		if i > from && size+one >= most {
			pieces = append(pieces, &pb.WatchResponse{
				Header: r.Header, WatchId: r.WatchId, Fragment: true, Events: r.Events[from:i],
			})
			from, size = i, proto.Size(empty)
		}
		size += one
	}
	r.Events = r.Events[from:]
	return append(pieces, r)
}
