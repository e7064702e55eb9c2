package session

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	static "github.com/aws/aws-sdk-go-v2/credentials"
	"github.com/aws/aws-sdk-go-v2/service/apigatewayv2"
	"github.com/aws/aws-sdk-go-v2/service/apigatewayv2/types"

	"reclaim/engine/support/invariant"
)

// late imitates a race in net/http: it reads the request body after the response has begun.
type late struct{ sent io.ReadCloser }

func (l *late) Do(r *http.Request) (*http.Response, error) {
	if _, err := io.CopyN(io.Discard, r.Body, r.ContentLength); err != nil {
		return nil, err
	}
	l.sent = r.Body
	return &http.Response{StatusCode: http.StatusCreated, Header: http.Header{}, Body: l}, nil
}

func (l *late) Read(p []byte) (int, error) {
	if n, err := io.Copy(io.Discard, l.sent); n != 0 || err != nil {
		return 0, fmt.Errorf("the connection is dropped: %d bytes more, %v", n, err) //nolint:errorlint // the client must see only the dropped connection
	}
	return copy(p, `{"apiId":"a1"}`), io.EOF
}

func (l *late) Close() error { return nil }

// An early response must not make a call uncertain ("use of closed network connection").
func TestAnEarlyAnswerIsNotLost(t *testing.T) {
	api := apigatewayv2.NewFromConfig(aws.Config{
		Region: "eu-west-1", HTTPClient: &client{next: &late{}}, Retryer: func() aws.Retryer { return aws.NopRetryer{} },
		Credentials: static.NewStaticCredentialsProvider("test", "test", ""),
	})
	for _, size := range []int{1, maxCopiedBody} {
		name := strings.Repeat("x", size)
		_, err := api.CreateApi(t.Context(), &apigatewayv2.CreateApiInput{Name: &name, ProtocolType: types.ProtocolTypeHttp})
		if err != nil {
			t.Errorf("a name of %d bytes: %v", size, err)
		}
	}
}

// countingWriter stands for a connection.
type countingWriter struct{ writes int }

func (w *countingWriter) Write(p []byte) (int, error) {
	w.writes++
	return len(p), nil
}

func TestASmallRequestTakesOneWrite(t *testing.T) {
	const content = `{"QueueName":"jobs"}`
	r := httptest.NewRequestWithContext(t.Context(), http.MethodPost, "http://127.0.0.1:9/", struct{ io.Reader }{strings.NewReader(content)})
	r.ContentLength = int64(len(content))
	r.Body = invariant.Must(bodyToSend(r))
	var connection countingWriter
	if err := r.Write(&connection); err != nil || connection.writes != 1 {
		t.Errorf("%d writes, and the error %v", connection.writes, err)
	}
}
