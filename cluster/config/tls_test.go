package config

import (
	"testing"

	"etcdscope/cluster/apierr"
)

func TestHandshake(t *testing.T) {
	const pki = "/etc/kubernetes/pki/"
	pair := func(ca, name string) TLS { return TLS{pki + ca, pki + name + ".crt", pki + name + ".key"} }
	kubeadm, selfSigned := pair("etcd/ca.crt", "etcd/server"), TLS{Cert: "cert.pem", Key: "key.pem"}
	for name, c := range map[string]struct {
		server, client TLS
		want           string
	}{
		"no TLS":          {TLS{}, kubeadm, ""},
		"own certificate": {kubeadm, kubeadm, ""},
		"API server":      {kubeadm, pair("etcd/ca.crt", "apiserver-etcd-client"), ""},
		"no flags":        {kubeadm, TLS{}, apierr.ErrTLSUnknownAuthority},
		"Kubernetes CA":   {kubeadm, pair("ca.crt", "etcd/server"), apierr.ErrTLSUnknownAuthority},
		"only a CA":       {kubeadm, TLS{CA: kubeadm.CA}, apierr.ErrTLSCertRequired},
		"foreign client":  {kubeadm, pair("etcd/ca.crt", "apiserver"), apierr.ErrTLSCertRequired},
		"no key":          {kubeadm, TLS{CA: kubeadm.CA, Cert: kubeadm.Cert}, apierr.ErrTLSIncompletePair},
		"wrong key":       {kubeadm, TLS{kubeadm.CA, kubeadm.Cert, pki + "etcd/peer.key"}, apierr.ErrTLSWrongKey},
		"self-signed":     {selfSigned, TLS{CA: "./cert.pem"}, ""},
		"not a CA":        {selfSigned, TLS{CA: "key.pem"}, apierr.ErrTLSUnknownAuthority},
		"cert command": {
			TLS{"d/ca.pem", "d/server.pem", "d/server-key.pem"}, TLS{"d/ca.pem", "d/client.pem", "d/client-key.pem"}, "",
		},
	} {
		if got := c.server.Handshake(c.client); got != c.want {
			t.Errorf("%s: error %q, want %q", name, got, c.want)
		}
	}
}
