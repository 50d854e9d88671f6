// Command etcd replaces the etcd binary in etcd's end-to-end tests, which start one process per member. Simulated
// members all run in one host process, so a member process is only a proxy: it sends its flags to the host and prints
// the host's output, and its member crashes when it exits.
//
//	etcd --host            run the host until stdin is closed
//	etcd --name=a ...      run a member
//
// They communicate over the socket named by ETCD_STANDIN.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/signal"
	"slices"
	"syscall"

	"go.etcd.io/etcd/api/v3/version"
)

func main() {
	var err error
	switch args, socket := os.Args[1:], os.Getenv("ETCD_STANDIN"); {
	case slices.Equal(args, []string{"--version"}):
		fmt.Println("etcd Version:", version.Version)
	case slices.Equal(args, []string{"--host"}):
		err = runHost(socket)
	default:
		err = runMember(socket, args)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// process is the message that a member process sends to the host.
type process struct {
	Dir  string
	Args []string
}

// runMember runs a member process. On termination it waits until the host has closed the member's port, which the next
// test needs.
func runMember(socket string, args []string) error {
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, syscall.SIGTERM, os.Interrupt)
	conn, err := net.DialUnix("unix", nil, &net.UnixAddr{Name: socket})
	if err != nil {
		return err
	}
	dir, err := os.Getwd()
	if err := errors.Join(err, json.NewEncoder(conn).Encode(process{dir, args})); err != nil {
		return err
	}
	gone := make(chan error, 1)
	go func() {
		_, err := io.Copy(os.Stderr, conn)
		gone <- err
	}()
	select {
	case err := <-gone:
		return errors.Join(errors.New("the host has ended this member"), err)
	case <-stop:
		return errors.Join(conn.CloseWrite(), <-gone)
	}
}
