package httpserver

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"sync"
	"time"

	"golang.org/x/sync/semaphore"
	"google.golang.org/grpc/codes"
)

// The sizes of a Budget, in bytes.
const (
	requestBudget  = 32 << 20
	responseBudget = 128 << 20
	// freeBytes is the part of each request and response that is not charged, so that health checks and lease renewals
	// still work when somebody has used up the budget. The limit on connections bounds the total.
	freeBytes = 4 << 10
	// objectBytes is the approximate size of a decoded message, which can be as short as "{}" in JSON.
	objectBytes = 160
	// responseCopies is the ratio of the memory used to convert a response to JSON to the size of the response.
	responseCopies = 6
)

// Budget bounds the memory that HTTP requests and responses in progress can use. A request that does not fit is
// rejected, and a response waits. A Budget is safe for concurrent use.
type Budget struct{ requests, responses *semaphore.Weighted }

// NewBudget returns an unused Budget.
func NewBudget() *Budget {
	return &Budget{semaphore.NewWeighted(requestBudget), semaphore.NewWeighted(responseBudget)}
}

var errOverBudget = errors.New("etcdscope: too many large requests are in progress")

// account holds the charges of one request.
type account struct {
	*Budget
	request, response int64
	handlers          sync.WaitGroup // stream handlers, which hold the request's memory until they return
}

type accountKey struct{}

// accountOf returns the account of the request that has the context ctx.
func accountOf(ctx context.Context) *account { return ctx.Value(accountKey{}).(*account) }

// chargeRequest raises the charge for the request to cover n bytes.
func (a *account) chargeRequest(n int) error {
	if more := int64(n-freeBytes) - a.request; more > 0 {
		if !a.requests.TryAcquire(more) {
			return errOverBudget
		}
		a.request += more
	}
	return nil
}

// chargeResponse waits until a response message of n bytes fits. It replaces the charge for the previous message.
func (a *account) chargeResponse(ctx context.Context, n int) error {
	a.releaseResponse()
	if cost := min(int64(n)*responseCopies-freeBytes, responseBudget); cost > 0 {
		if err := a.responses.Acquire(ctx, cost); err != nil {
			return err
		}
		a.response = cost
	}
	return nil
}

func (a *account) releaseResponse() {
	a.responses.Release(a.response)
	a.response = 0
}

// limit gives each request an account and reads its whole body before h sees it. maxMessage is the size in bytes of the
// largest gRPC request. The body may be twice as large, which leaves room for base64.
func (b *Budget) limit(h http.Handler, maxMessage int) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		a := &account{Budget: b}
		ctx, cancel := context.WithCancel(context.WithValue(r.Context(), accountKey{}, a))
		defer func() {
			cancel()
			a.handlers.Wait()
			a.releaseResponse()
			b.requests.Release(a.request)
		}()
		body, err := a.readBody(w, r, 2*int64(maxMessage))
		if err != nil {
			rejectBody(w, err)
			return
		}
		r = r.WithContext(ctx)
		r.Body = io.NopCloser(bytes.NewReader(body))
		h.ServeHTTP(w, r)
	})
}

// readBody charges for the body as it arrives, because announcing a length costs a client nothing.
func (a *account) readBody(w http.ResponseWriter, r *http.Request, limit int64) ([]byte, error) {
	control := http.NewResponseController(w)
	if err := control.SetReadDeadline(time.Now().Add(readTimeout)); err != nil {
		return nil, err
	}
	body, err := io.ReadAll(&chargedReader{Reader: http.MaxBytesReader(w, r.Body, limit), account: a})
	if err == nil {
		err = a.chargeRequest(len(body) + objectBytes*bytes.Count(body, []byte("{")))
	}
	if err != nil {
		return nil, err
	}
	return body, control.SetReadDeadline(time.Time{}) // a watch stays open for as long as the client likes
}

// chargedReader charges an account for the bytes that are read through it.
type chargedReader struct {
	io.Reader
	account *account
	total   int
}

func (c *chargedReader) Read(b []byte) (int, error) {
	n, err := c.Reader.Read(b)
	c.total += n
	if overdrawn := c.account.chargeRequest(c.total); overdrawn != nil {
		return n, overdrawn
	}
	return n, err
}

// rejectBody responds in the gateway's error format, and closes the connection instead of reading the rest of the body.
func rejectBody(w http.ResponseWriter, err error) {
	status, code := http.StatusBadRequest, codes.InvalidArgument
	if tooLarge, ok := errors.AsType[*http.MaxBytesError](err); ok {
		err = fmt.Errorf("etcdscope: the request body is larger than %d bytes", tooLarge.Limit)
		status, code = http.StatusTooManyRequests, codes.ResourceExhausted
	} else if errors.Is(err, errOverBudget) {
		status, code = http.StatusTooManyRequests, codes.ResourceExhausted
	}
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Connection", "close")
	w.WriteHeader(status)
	write(w, fmt.Sprintf(`{"code":%d,"message":%q}`, code, err))
}
