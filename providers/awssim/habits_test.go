package awssim

import (
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/apigatewayv2"
)

func TestOverlappingChangesToAnAPIAreRefusedByDefault(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, k := inMemory(t, Config{})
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
	})
}
