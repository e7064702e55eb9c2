package store_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/store"
)

func TestAlive(t *testing.T) {
	t.Parallel()
	me := store.Owner()
	if me.PID != os.Getpid() || me.Host == "" {
		t.Errorf("got %+v", me)
	}
	if me.BootID == "" || me.StartTick == "" {
		t.Fatalf("the boot or the start time is unknown: %+v", me)
	}
	dir := t.TempDir()
	c := start(t, "owner", dir)
	c.count(0)
	described, err := os.ReadFile(filepath.Join(dir, "owner.json"))
	must(t, err)
	var gone record.Owner
	must(t, json.Unmarshal(described, &gone))
	with := func(change func(*record.Owner)) record.Owner { o := me; change(&o); return o }
	for name, x := range map[string]struct {
		owner record.Owner
		want  resource.Tri
	}{
		"this process":                         {me, resource.Yes},
		"another that runs":                    {gone, resource.Yes},
		"a number that another process has":    {with(func(o *record.Owner) { o.StartTick += "1" }), resource.No},
		"a number nobody has":                  {with(func(o *record.Owner) { o.PID = 1 << 30 }), resource.No},
		"a boot before this one":               {with(func(o *record.Owner) { o.BootID = "x" }), resource.No},
		"another host":                         {with(func(o *record.Owner) { o.Host, o.BootID = "x", "x" }), resource.Perhaps},
		"a container that shares its name":     {with(func(o *record.Owner) { o.Space, o.PID = "pid:[1]", 1<<30 }), resource.Perhaps},
		"a host that says nothing of boots":    {with(func(o *record.Owner) { o.BootID = "" }), resource.Perhaps},
		"a host that says nothing of starts":   {with(func(o *record.Owner) { o.StartTick = "" }), resource.Perhaps},
		"an owner of whom nothing was written": {record.Owner{}, resource.Perhaps},
	} {
		if got := store.Alive(x.owner); got != x.want {
			t.Errorf("%s: %s, want %s", name, got, x.want)
		}
	}
	c.kill()
	if got := store.Alive(gone); got != resource.No {
		t.Errorf("a process that was killed: %s", got)
	}
}

func TestTheMachineIDIsStableAndNotTheSystemsOwn(t *testing.T) {
	t.Parallel()
	id := store.MachineID()
	if id == "" || id != store.MachineID() {
		t.Errorf("%q, then %q", id, store.MachineID())
	}
	if raw, err := os.ReadFile("/etc/machine-id"); err == nil && len(raw) > 0 && strings.Contains(string(raw), id) {
		t.Error("it is part of the system's")
	}
}
