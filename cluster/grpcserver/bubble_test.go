package grpcserver_test

import _ "etcdscope/scopetest" // makes clientv3 watches work with synctest's clock
