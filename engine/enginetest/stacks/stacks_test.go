package main

import "testing"

func TestOnlyThisMachineIsACloud(t *testing.T) {
	for address, allowed := range map[string]bool{
		"http://127.0.0.1:4566": true, "http://[::1]:4566": true, "http://10.0.0.1:4566": false, "https://sqs.eu-west-1.amazonaws.com": false,
		"http://localhost.example.com": false, "http://0.0.0.0:4566": false, "": false,
	} {
		if err := onThisMachine(address); (err == nil) != allowed {
			t.Errorf("onThisMachine(%q) = %v", address, err)
		}
	}
}
