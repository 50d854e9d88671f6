package grpcserver_test

import (
	"errors"
	"testing"
	"testing/synctest"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc/metadata"

	"etcdscope/scopetest"
)

// TestDowngradeNeedsRoot checks that, as in etcd, validating a downgrade requires the root role.
func TestDowngradeNeedsRoot(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, ctx := scopetest.New(t).Client("n1"), t.Context()
		_, noAnn := c.UserAdd(ctx, "ann", "pw")
		_, noRoot := c.UserAdd(ctx, "root", "pw")
		_, noRole := c.UserGrantRole(ctx, "root", "root")
		_, notEnabled := c.AuthEnable(ctx)
		if err := errors.Join(noAnn, noRoot, noRole, notEnabled); err != nil {
			t.Fatal(err)
		}
		for user, want := range map[string]error{"ann": rpctypes.ErrPermissionDenied, "root": nil} {
			login, err := c.Authenticate(ctx, user, "pw")
			if err != nil {
				t.Fatal(err)
			}
			as := metadata.AppendToOutgoingContext(ctx, rpctypes.TokenFieldNameGRPC, login.Token)
			if _, err := c.Downgrade(as, clientv3.DowngradeValidate, "3.6"); !errors.Is(err, want) {
				t.Errorf("%s got %v, want %v", user, err, want)
			}
		}
	})
}
