package grpcserver

import (
	"fmt"
	"strings"
	"sync"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/dynamicpb"
)

// lockMessages describes the messages of the Lock and Election services, with fields in tag order. Their generated Go
// types are in etcd's server module, which this module does not depend on.
var lockMessages = []string{
	"LockRequest name:bytes lease:int64",
	"LockResponse header:.etcdserverpb.ResponseHeader key:bytes",
	"UnlockRequest key:bytes",
	"LeaderKey name:bytes key:bytes rev:int64 lease:int64",
	"CampaignRequest name:bytes lease:int64 value:bytes",
	"CampaignResponse header:.etcdserverpb.ResponseHeader leader:LeaderKey",
	"LeaderRequest name:bytes",
	"LeaderResponse header:.etcdserverpb.ResponseHeader kv:.mvccpb.KeyValue",
	"ProclaimRequest leader:LeaderKey value:bytes",
	"ResignRequest leader:LeaderKey",
	"Done header:.etcdserverpb.ResponseHeader", // response to Unlock, Proclaim and Resign
}

var lockFile = sync.OnceValue(func() protoreflect.FileDescriptor {
	file := &descriptorpb.FileDescriptorProto{Name: new("front/locks.proto"), Syntax: new("proto3")}
	for _, name := range []protoreflect.FullName{"etcdserverpb.ResponseHeader", "mvccpb.KeyValue"} {
		if d, err := protoregistry.GlobalFiles.FindDescriptorByName(name); err == nil {
			file.Dependency = append(file.Dependency, d.ParentFile().Path())
		}
	}
	for _, line := range lockMessages {
		words := strings.Fields(line)
		m := &descriptorpb.DescriptorProto{Name: &words[0]}
		for i, word := range words[1:] {
			m.Field = append(m.Field, describeField(word, i+1))
		}
		file.MessageType = append(file.MessageType, m)
	}
	d, err := protodesc.NewFile(file, protoregistry.GlobalFiles)
	if err != nil {
		panic(fmt.Sprintf("the table of messages is wrong: %v", err))
	}
	return d
})

func describeField(word string, number int) *descriptorpb.FieldDescriptorProto {
	name, kind, _ := strings.Cut(word, ":")
	f := &descriptorpb.FieldDescriptorProto{Name: &name, Number: new(int32(number))}
	if plain, ok := descriptorpb.FieldDescriptorProto_Type_value["TYPE_"+strings.ToUpper(kind)]; ok {
		f.Type = new(descriptorpb.FieldDescriptorProto_Type(plain))
	} else {
		f.TypeName = &kind
	}
	return f
}

func lockMessage(name protoreflect.Name) protoreflect.MessageType {
	return dynamicpb.NewMessageType(lockFile().Messages().ByName(name))
}

// newMessage returns one of lockMessages with its fields set to values, in order.
func newMessage(name protoreflect.Name, values ...any) proto.Message {
	m := lockMessage(name).New()
	for i, v := range values {
		if inner, ok := v.(proto.Message); ok {
			v = inner.ProtoReflect()
		}
		m.Set(m.Descriptor().Fields().Get(i), protoreflect.ValueOf(v))
	}
	return m.Interface()
}

// field returns the value of the named field of m.
func field(m proto.Message, name protoreflect.Name) protoreflect.Value {
	r := m.ProtoReflect()
	return r.Get(r.Descriptor().Fields().ByName(name))
}
