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

// certDays is how long certificates are good: a course and its exam.
const certDays = 365

func (a *app) certCommand() *cobra.Command {
	var hosts []string
	c := &cobra.Command{
		Use:   "cert [DIR]",
		Short: "Make the certificates with which serve speaks TLS",
		Long: "Make a new folder, certs or DIR, with an authority, a certificate for the members and one for clients.\n" +
			"The members' is good for this computer under all its addresses. The authority's key is not kept, so\n" +
			"nobody can make more.",
		Example: "etcdscope cert\netcdscope cert class --host lab.example.edu",
		Args:    atMost(1),
		RunE: func(_ *cobra.Command, args []string) error {
			dir := append(args, "certs")[0]
			names := slices.Concat(ownNames(), hosts)
			if err := writeCertificates(dir, names); err != nil {
				return err
			}
			_, err := fmt.Fprintln(a.out, frame.SafeLines(i18n.Text("serve.cert-made").With(a.speech(),
				"dir", dir, "days", certDays, "hosts", strings.Join(names, " "),
				"serve", "etcdscope serve --tls "+shellwords.Quote(dir),
				"command", serving.Example([]string{"https://127.0.0.1:2379"}, clientFlags(dir)))))
			return err
		},
	}
	c.Flags().StringArrayVar(&hosts, "host", nil, "one more name or address of this computer; may be repeated")
	completeFlag(c, "host", cobra.NoFileCompletions)
	return c
}

// ownNames are those under which others may reach this computer, as far as it knows.
func ownNames() []string {
	names := []string{"localhost", loopback, "::1"}
	addresses, _ := net.InterfaceAddrs() // without them, --host helps
	for _, a := range addresses {
		if n, ok := a.(*net.IPNet); ok && n.IP.IsGlobalUnicast() {
			names = append(names, n.IP.String())
		}
	}
	return names
}

// identity is a certificate with its key.
type identity struct {
	cert *x509.Certificate
	key  *ecdsa.PrivateKey
}

// issue lets an authority sign a certificate; without one, it signs itself.
func issue(name string, form *x509.Certificate, by *identity) (*identity, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, err
	}
	form.Subject = pkix.Name{CommonName: name}
	form.NotBefore = time.Now().Add(-24 * time.Hour) // the clocks of a class differ
	form.NotAfter = time.Now().AddDate(0, 0, certDays)
	if by == nil {
		by = &identity{form, key}
	}
	der, err := x509.CreateCertificate(rand.Reader, form, by.cert, key.Public(), by.key)
	if err != nil {
		return nil, err
	}
	cert, err := x509.ParseCertificate(der)
	return &identity{cert, key}, err
}

// certificates are the files of a class, by name.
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
	for name, form := range map[string]*x509.Certificate{"server": server, "client": client} {
		form.KeyUsage = x509.KeyUsageDigitalSignature
		who, err := issue(name, form, ca)
		if err != nil {
			return nil, err
		}
		key, err := x509.MarshalPKCS8PrivateKey(who.key)
		if err != nil {
			return nil, err
		}
		files[name+".pem"] = &pem.Block{Type: "CERTIFICATE", Bytes: who.cert.Raw}
		files[name+"-key.pem"] = &pem.Block{Type: "PRIVATE KEY", Bytes: key}
	}
	return files, nil
}

// writeCertificates fills a new folder: the keys of a class that runs must not be replaced.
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

// loadCertificates lets in who shows a certificate of the folder's authority.
func loadCertificates(dir string) (*tls.Config, error) {
	own, err := tls.LoadX509KeyPair(filepath.Join(dir, "server.pem"), filepath.Join(dir, "server-key.pem"))
	authority, unread := os.ReadFile(filepath.Join(dir, "ca.pem"))
	trusted := x509.NewCertPool()
	if err == nil && unread == nil && !trusted.AppendCertsFromPEM(authority) {
		unread = errors.New("ca.pem: no certificate")
	}
	if err == nil {
		err = unread
	}
	if err != nil {
		return nil, &errdefs.CommandError{Reason: errdefs.NoCerts, Text: dir, Detail: err.Error()}
	}
	return &tls.Config{
		Certificates: []tls.Certificate{own}, ClientCAs: trusted, ClientAuth: tls.RequireAndVerifyClientCert,
		MinVersion: tls.VersionTLS12,
	}, nil
}

// clientFlags tell etcdctl of the certificates in a folder.
func clientFlags(dir string) string {
	file := func(name string) string { return shellwords.Quote(filepath.Join(dir, name)) }
	return fmt.Sprintf("--cacert %s --cert %s --key %s", file("ca.pem"), file("client.pem"), file("client-key.pem"))
}
