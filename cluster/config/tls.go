package config

import (
	"path"
	"strings"

	"etcdscope/cluster/apierr"
)

// TLS holds the certificate files of one side of a client connection: etcd's --trusted-ca-file, --cert-file and
// --key-file, or etcdctl's --cacert, --cert and --key.
//
// The files are never opened. Their names stand for a PKI laid out as kubeadm and "etcdscope cert" do it: a certificate
// is signed by the CA in its directory, and its key has the same name apart from "key" and the extension.
type TLS struct {
	CA   string `json:"ca,omitempty"`
	Cert string `json:"cert,omitempty"`
	Key  string `json:"key,omitempty"`
}

// Handshake returns the error with which a client fails to connect to a member that has the files t, or "". A member
// without a certificate and a key does not use TLS, and then the client's files are ignored.
func (t TLS) Handshake(client TLS) string {
	switch {
	case t.Cert == "" || t.Key == "":
		return ""
	case (client.Cert == "") != (client.Key == ""):
		return apierr.ErrTLSIncompletePair
	case stem(client.Cert) != stem(client.Key):
		return apierr.ErrTLSWrongKey
	case !signed(t.Cert, client.CA):
		return apierr.ErrTLSUnknownAuthority
	case t.CA == "": // as in etcd, a trusted CA makes client certificates mandatory
		return ""
	case !signed(client.Cert, t.CA): // Go clients withhold a certificate that the server's CAs did not issue
		return apierr.ErrTLSCertRequired
	}
	return ""
}

// signed reports whether the file ca verifies the certificate cert. A self-signed certificate is its own CA.
func signed(cert, ca string) bool {
	if cert == "" || ca == "" {
		return false
	}
	dir := path.Dir(cert)
	if strings.HasPrefix(path.Base(cert), "apiserver-etcd-client") { // kubeadm keeps it outside etcd's directory
		dir = path.Join(dir, "etcd")
	}
	return path.Clean(cert) == path.Clean(ca) || dir == path.Dir(ca) && path.Base(stem(ca)) == "ca"
}

// stem returns the part of a file name that a certificate and its key have in common.
func stem(file string) string {
	name := strings.TrimSuffix(path.Base(file), path.Ext(file))
	for _, suffix := range []string{"key", "cert", "-"} {
		name = strings.TrimSuffix(name, suffix)
	}
	return path.Join(path.Dir(file), name)
}
