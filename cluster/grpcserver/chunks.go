package grpcserver

import (
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	"etcdscope/mvcc"
)

// A simulated member always returns a single response, however large. This file splits such responses for the RPCs in
// which etcd streams chunks.

// snapshot implements Maintenance.Snapshot: it streams the database followed by its checksum.
func (f *Server) snapshot(s grpc.ServerStream) error {
	r := new(pb.SnapshotRequest)
	if err := s.RecvMsg(r); err != nil {
		return err
	}
	o, err := f.roundTrip(s.Context(), r)
	if err == nil {
		_, err = o.Backup.WriteTo(&blobs{s, o.Backup.Size})
	}
	return err
}

// blobBytes is the size of a snapshot chunk (etcd's snapshotSendBufferSize).
const blobBytes = 32 << 10

// blobs is an io.Writer that sends SnapshotResponse messages.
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

// firstKeys is the number of keys in the first chunk of a RangeStream (etcd's initialStreamChunkLimit).
const firstKeys = 10

// rangeStream implements KV.RangeStream. Chunks grow until they approach the maximum message size. Only the last chunk
// carries the response header.
func (f *Server) rangeStream(s grpc.ServerStream) error {
	r := new(pb.RangeRequest)
	if err := s.RecvMsg(r); err != nil {
		return err
	}
	if err := streamable(r); err != nil {
		return err
	}
	rest, err := invoke[*pb.RangeResponse](s.Context(), f, r)
	if err != nil {
		return err
	}
	aim := connOf(s.Context()).maxMessage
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

// fragments splits a watch response so that each fragment is smaller than limit bytes or has a single event.
func fragments(r *pb.WatchResponse, limit int) (pieces []*pb.WatchResponse) {
	empty := &pb.WatchResponse{Header: r.Header, WatchId: r.WatchId, Fragment: true}
	from, size := 0, proto.Size(empty)
	for i := range r.Events {
		one := proto.Size(&pb.WatchResponse{Events: r.Events[i : i+1]})
		if i > from && size+one >= limit {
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
