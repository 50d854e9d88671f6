package main

import (
	"errors"
	"fmt"
	"slices"
	"strconv"

	"github.com/spf13/cobra"

	"etcdscope/cluster/errdefs"
	"etcdscope/cmd/etcdscope/dump"
)

// dumpCommand returns the dump command, which prints a member's files.
func (a *app) dumpCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "dump",
		Short: "Print a member's WAL or backend database",
		Long: "Print the data files of a simulated or real etcd member. The files are not modified, and the\n" +
			"member may be running.",
		Args: noArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			return &errdefs.CommandError{Reason: errdefs.Missing, Hint: "etcdscope dump wal|db DIR"}
		},
	}
	c.AddCommand(a.dumpWALCommand(), a.dumpDBCommand())
	return c
}

func (a *app) dumpWALCommand() *cobra.Command {
	var o dump.Options
	var output string
	c := &cobra.Command{
		Use:   "wal DIR",
		Short: "Print the records of a write-ahead log",
		Long: "Print each WAL record with its offset, checksum and contents. Requests are shown in etcdctl\n" +
			"syntax. A corrupt record is diagnosed, and reading continues where possible. The exit code is 1\n" +
			"if a member could not start from this WAL.\n\n" +
			"DIR is a data directory (containing member/wal) or the directory of the .wal files.",
		Example: "  etcdscope dump wal default.etcd\n" +
			"  etcdscope dump wal default.etcd --start-index 1000 --limit 20\n" +
			"  etcdscope dump wal default.etcd --type entry -o json",
		Args: exactlyOne,
		RunE: func(_ *cobra.Command, args []string) error {
			for _, name := range o.Types {
				if !slices.Contains(dump.RecordTypes(), name) {
					return fmt.Errorf("--type: %w", errdefs.UnknownName(errdefs.Value, name, dump.RecordTypes()))
				}
			}
			if err := dumpOutput(output, &o); err != nil {
				return err
			}
			return dumpError(dump.WAL(a.out, args[0], o))
		},
	}
	c.Flags().Uint64Var(&o.StartIndex, "start-index", 0, "skip records that precede this entry index")
	c.Flags().StringSliceVar(&o.Types, "type", nil, "record types to print: crc, entry, metadata, snapshot, state")
	c.Flags().IntVar(&o.Limit, "limit", 0, "maximum number of records (0 for no limit)")
	dumpFlags(c, &o, &output)
	completeFlag(c, "type", complete(dump.RecordTypes()))
	return c
}

func (a *app) dumpDBCommand() *cobra.Command {
	var o dump.Options
	var output string
	c := &cobra.Command{
		Use:   "db DIR",
		Short: "Print the contents of a backend database",
		Long: "Print the buckets of a member's bbolt database: keys by revision, tombstones, leases, members\n" +
			"and the consistent index. The file is copied and validated before it is opened. The exit code\n" +
			"is 1 if the file or a row is corrupt.\n\n" +
			"DIR is a data directory (containing member/snap/db), a database file or a snapshot file.",
		Example: "  etcdscope dump db default.etcd\n" +
			"  etcdscope dump db default.etcd --bucket key --limit 20\n" +
			"  etcdscope dump db backup.snap --bucket meta,members -o json",
		Args: exactlyOne,
		RunE: func(_ *cobra.Command, args []string) error {
			if err := dumpOutput(output, &o); err != nil {
				return err
			}
			return dumpError(dump.DB(a.out, args[0], o))
		},
	}
	c.Flags().StringSliceVar(&o.Buckets, "bucket", nil, "buckets to print (default all)")
	c.Flags().IntVar(&o.Limit, "limit", 0, "maximum number of rows per bucket (0 for no limit)")
	dumpFlags(c, &o, &output)
	return c
}

func dumpFlags(c *cobra.Command, o *dump.Options, output *string) {
	c.Flags().BoolVar(&o.Raw, "raw", false, "also print the raw bytes")
	c.Flags().StringVarP(output, "output", "o", "text", "output format: text, or json (one object per line)")
	completeFlag(c, "output", complete(dumpOutputs))
}

var dumpOutputs = []string{"text", "json"}

func dumpOutput(name string, o *dump.Options) error {
	if !slices.Contains(dumpOutputs, name) {
		return fmt.Errorf("--output: %w", errdefs.UnknownName(errdefs.Value, name, dumpOutputs))
	}
	if o.Limit < 0 {
		return fmt.Errorf("--limit: %w", wrongValue("int", strconv.Itoa(o.Limit)))
	}
	o.JSON = name == "json"
	return nil
}

// dumpError marks data corruption as a failure (exit code 1) rather than a usage error.
func dumpError(err error) error {
	if damaged, ok := errors.AsType[dump.CorruptError](err); ok {
		return failure{damaged}
	}
	return err
}
