//go:build !js

package main

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/errdefs"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/serving"
)

// certDays is the validity of generated certificates in days, long enough for a course and its exam.
const certDays = 365

func (a *app) certCommand() *cobra.Command {
	var hosts []string
	c := &cobra.Command{
		Use:   "cert [DIR]",
		Short: "Generate TLS certificates for serve",
		Long: "Create the directory DIR (default certs) with a CA certificate, a server certificate and a\n" +
			"client certificate. The server certificate is valid for all addresses of this machine. The CA's\n" +
			"key is discarded, so no further certificates can be issued.",
		Example: "etcdscope cert\netcdscope cert class --host lab.example.edu",
		Args:    atMost(1),
		RunE: func(_ *cobra.Command, args []string) error {
			dir := append(args, "certs")[0]
			names := slices.Concat(localHosts(), hosts)
			if err := writeCertificates(dir, names); err != nil {
				return err
			}
			_, err := fmt.Fprintln(a.out, frame.SafeLines(i18n.Text("serve.cert-made").With(a.uiLang(),
				"dir", dir, "days", certDays, "hosts", strings.Join(names, " "),
				"serve", "etcdscope serve --tls "+shellwords.Quote(dir),
				"command", serving.ExampleCommand([]string{"https://127.0.0.1:2379"}, clientFlags(dir)))))
			return err
		},
	}
	c.Flags().StringArrayVar(&hosts, "host", nil, "additional host name or IP address (repeatable)")
	completeFlag(c, "host", cobra.NoFileCompletions)
	return c
}

// localHosts returns the known names and IP addresses of this machine.
func localHosts() []string {
	names := []string{"localhost", loopback, "::1"}
	addresses, _ := net.InterfaceAddrs() // on error, the user can pass --host
	for _, a := range addresses {
		if n, ok := a.(*net.IPNet); ok && n.IP.IsGlobalUnicast() {
			names = append(names, n.IP.String())
		}
	}
	return names
}

// identity is a certificate and its private key.
type identity struct {
	cert *x509.Certificate
	key  *ecdsa.PrivateKey
}

// issue creates a key and a certificate signed by issuer. If issuer is nil, the certificate is self-signed.
func issue(name string, template *x509.Certificate, issuer *identity) (*identity, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, err
	}
	template.Subject = pkix.Name{CommonName: name}
	template.NotBefore = time.Now().Add(-24 * time.Hour) // tolerate clock skew
	template.NotAfter = time.Now().AddDate(0, 0, certDays)
	if issuer == nil {
		issuer = &identity{template, key}
	}
	der, err := x509.CreateCertificate(rand.Reader, template, issuer.cert, key.Public(), issuer.key)
	if err != nil {
		return nil, err
	}
	cert, err := x509.ParseCertificate(der)
	return &identity{cert, key}, err
}

// certificates generates a CA, a server and a client certificate, and returns the PEM blocks by file name.
func certificates(hosts []string) (map[string]*pem.Block, error) {
	ca, err := issue("etcdscope", &x509.Certificate{
		IsCA: true, BasicConstraintsValid: true, MaxPathLenZero: true, KeyUsage: x509.KeyUsageCertSign,
	}, nil)
	if err != nil {
		return nil, err
	}
	server := &x509.Certificate{ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth}}
	for _, host := range hosts {
		if ip := net.ParseIP(host); ip != nil {
			server.IPAddresses = append(server.IPAddresses, ip)
		} else {
			server.DNSNames = append(server.DNSNames, host)
		}
	}
	files := map[string]*pem.Block{"ca.pem": {Type: "CERTIFICATE", Bytes: ca.cert.Raw}}
	client := &x509.Certificate{ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth}}
	for name, template := range map[string]*x509.Certificate{"server": server, "client": client} {
		template.KeyUsage = x509.KeyUsageDigitalSignature
		leaf, err := issue(name, template, ca)
		if err != nil {
			return nil, err
		}
		key, err := x509.MarshalPKCS8PrivateKey(leaf.key)
		if err != nil {
			return nil, err
		}
		files[name+".pem"] = &pem.Block{Type: "CERTIFICATE", Bytes: leaf.cert.Raw}
		files[name+"-key.pem"] = &pem.Block{Type: "PRIVATE KEY", Bytes: key}
	}
	return files, nil
}

// writeCertificates writes new certificates to dir. It fails if dir exists, so that keys in use are never replaced.
func writeCertificates(dir string, hosts []string) error {
	files, err := certificates(hosts)
	if err != nil {
		return fmt.Errorf("--host: %w", err)
	}
	if err := os.Mkdir(dir, 0o700); errors.Is(err, fs.ErrExist) {
		return &errdefs.CommandError{Reason: errdefs.CertsExist, Text: dir}
	} else if err != nil {
		return readError(dir, err)
	}
	for name, block := range files {
		if err := os.WriteFile(filepath.Join(dir, name), pem.EncodeToMemory(block), 0o600); err != nil {
			return errors.Join(err, os.RemoveAll(dir))
		}
	}
	return nil
}

// loadCertificates returns a server TLS configuration that requires client certificates signed by the CA in dir.
func loadCertificates(dir string) (*tls.Config, error) {
	own, err := tls.LoadX509KeyPair(filepath.Join(dir, "server.pem"), filepath.Join(dir, "server-key.pem"))
	authority, readErr := os.ReadFile(filepath.Join(dir, "ca.pem"))
	trusted := x509.NewCertPool()
	if err == nil && readErr == nil && !trusted.AppendCertsFromPEM(authority) {
		readErr = errors.New("ca.pem: no certificate")
	}
	if err == nil {
		err = readErr
	}
	if err != nil {
		return nil, &errdefs.CommandError{Reason: errdefs.NoCerts, Text: dir, Detail: err.Error()}
	}
	return &tls.Config{
		Certificates: []tls.Certificate{own}, ClientCAs: trusted, ClientAuth: tls.RequireAndVerifyClientCert,
		MinVersion: tls.VersionTLS12,
	}, nil
}

// clientFlags returns the etcdctl flags for using the certificates in dir.
func clientFlags(dir string) string {
	file := func(name string) string { return shellwords.Quote(filepath.Join(dir, name)) }
	return fmt.Sprintf("--cacert %s --cert %s --key %s", file("ca.pem"), file("client.pem"), file("client-key.pem"))
}
