package grpcserver_test

import _ "etcdscope/scopetest" // lets the clock of synctest jump while clientv3 watches
