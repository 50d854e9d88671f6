package wire

import (
	"cmp"
	"encoding/base64"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	"etcdscope/cluster/api"
)

// FormatCall encodes a request of etcd's API as one line of text: the method name, followed by the message in base64.
// It fails if ParseCall would reject the result for its size.
func FormatCall(m proto.Message) (string, error) {
	data, err := proto.MarshalOptions{Deterministic: true}.Marshal(m)
	if err = cmp.Or(err, checkEncoded(data, m)); err != nil {
		return "", err
	}
	method := strings.TrimSuffix(string(m.ProtoReflect().Descriptor().Name()), "Request")
	return strings.TrimSpace(method + " " + base64.StdEncoding.EncodeToString(data)), nil
}

// ParseCall decodes the output of FormatCall.
func ParseCall(call string) (api.Body, error) {
	method, text, _ := strings.Cut(call, " ")
	kind, err := protoregistry.GlobalTypes.FindMessageByName(protoreflect.FullName("etcdserverpb." + method + "Request"))
	if err != nil {
		return nil, err
	}
	m := kind.New().Interface()
	data, err := base64.StdEncoding.DecodeString(text)
	if err = cmp.Or(err, Unmarshal(data, m)); err != nil {
		return nil, err
	}
	return ParseRequest(m)
}
