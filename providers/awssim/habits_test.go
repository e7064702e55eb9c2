package awssim

import (
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/apigatewayv2"
)

func TestOverlappingChangesToAnAPIAreRefusedByDefault(t *testing.T) {
	_, url := newCloud(t, Config{Scale: float64(time.Second / changeTime)})
	k := newClients(t, url, plainKey, region)
	api, err := k.apis.CreateApi(k.ctx, &apigatewayv2.CreateApiInput{Name: aws.String("orders"), ProtocolType: "HTTP"})
	if err != nil {
		t.Fatal(err)
	}
	var calls sync.WaitGroup
	var refused atomic.Int32
	for i := range 4 {
		calls.Go(func() {
			_, err := k.apis.CreateRoute(k.ctx, &apigatewayv2.CreateRouteInput{ApiId: api.ApiId, RouteKey: aws.String(fmt.Sprint("GET /", i))})
			if refusalOf(err).Code == "ConflictException" {
				refused.Add(1)
			}
		})
	}
	if calls.Wait(); refused.Load() == 0 || refused.Load() == 4 {
		t.Errorf("%d of 4 were refused", refused.Load())
	}
}
