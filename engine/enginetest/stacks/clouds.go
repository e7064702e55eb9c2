package main

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"net/url"
	"os"
	"path/filepath"
	"sync"
	"time"

	"reclaim/providers/awssim"
)

// cloud is AWS, or a local stand-in for it.
type cloud interface {
	// open returns an account for one test alone.
	open(dir string, n int) (*place, error)
	// left stops the cloud and lists what remains in each account.
	left() (map[*place][]string, error)
}

const region = "eu-west-1"

// place is where one stack lives: an account of its own, or its name in a real one.
type place struct {
	url     string // of the cloud
	via     string // of the proxy that the program calls
	key     string // access key
	account string
	sim     *awssim.Server // nil on other clouds

	// Only in a real account, which has neither url nor key:
	region string // that the user agreed to
	stack  string // the name to use
}

func (p *place) isReal() bool { return p.region != "" }

// env is the program's environment. For a local cloud it has nothing of the caller's, which could lead to a real account.
func (p *place) env(home string) []string {
	if p.isReal() {
		return append(os.Environ(), "AWS_REGION="+p.region)
	}
	return []string{
		"AWS_ENDPOINT_URL=" + p.via,
		"AWS_ACCESS_KEY_ID=" + p.key,
		"AWS_SECRET_ACCESS_KEY=secret",
		"AWS_REGION=" + region,
		"AWS_EC2_METADATA_DISABLED=true",
		"PATH=" + os.Getenv("PATH"),
		"HOME=" + home,
		fmt.Sprint("RECLAIM_TIME_SCALE=", scale),
	}
}

// How long a command may take.
const (
	localTimeout = 3 * time.Minute
	realTimeout  = time.Hour
)

func (p *place) patience() time.Duration {
	if p.isReal() {
		return realTimeout
	}
	return localTimeout
}

func (o options) openCloud(ctx context.Context, dir string) (cloud, error) {
	if o.account != nil {
		return o.account, o.account.verify(ctx)
	}
	switch o.cloud {
	case "sim":
		return &sim{servers: map[*place]*awssim.Server{}}, nil
	case "ministack":
		return startMinistack(ctx, dir)
	}
	return nil, fmt.Errorf("-cloud %s: want sim, ministack or aws", o.cloud)
}

// onThisMachine refuses all but loopback URLs, because these tests kill deploys and destroy stacks.
func onThisMachine(address string) error {
	u, err := url.Parse(address)
	if err != nil {
		return fmt.Errorf("the cloud's address: %w", err)
	}
	if ip, err := netip.ParseAddr(u.Hostname()); err != nil || !ip.IsLoopback() {
		return fmt.Errorf("%s is not a loopback address: these tests run on this machine only", address)
	}
	return nil
}

// sim starts one simulated cloud for each test. After a failure, open its file with reclaim sim --state cloud.json.
type sim struct {
	mu      sync.Mutex
	servers map[*place]*awssim.Server
}

func (s *sim) open(dir string, _ int) (*place, error) {
	server, err := awssim.New(awssim.Config{StateFile: filepath.Join(dir, "cloud.json"), Scale: scale})
	if err != nil {
		return nil, err
	}
	at, err := server.Listen("127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	p := &place{url: at, key: "AKIDEXAMPLE", account: "123456789012", sim: server}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.servers[p] = server
	return p, onThisMachine(at)
}

func (s *sim) left() (map[*place][]string, error) {
	out := map[*place][]string{}
	for p, server := range s.servers {
		left, err := objects(server.State())
		if err != nil {
			return nil, err
		}
		out[p] = left
		if err := server.Close(); err != nil {
			return nil, err
		}
	}
	return out, nil
}

// freePort is a loopback address that nobody listened on a moment ago.
func freePort() (string, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", err
	}
	return l.Addr().String(), l.Close()
}
