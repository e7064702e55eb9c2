package text

import (
	"cmp"
	"fmt"
	"strconv"
	"time"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// LockLine describes a lock in one line.
func LockLine(h *workspace.Lock) string {
	return fmt.Sprintf("%s, %s, pid %d, %s since %s: %s", h.RunID, describe.Who(h.Owner), h.Owner.PID, h.Verb, words.Stamp(h.Since), h.Liveness())
}

// Lock shows a lock and its process, as seen from the process here.
func (pg Page) Lock(h workspace.Lock, here record.Owner, next []string) string {
	w := pg.open()
	w.line(bad, "locked "+h.Stack.String())
	f := w.labelledLines(2, 11)
	f.add("run", h.RunID)
	f.add("command", h.Verb)
	f.add("since", words.Stamp(h.Since))
	f.add("template", h.Template)
	w.linef("process that has the lock")
	host, boot := machineOf(h, here)
	f.add("user", h.Owner.User)
	f.add("host", host)
	f.addf("pid", "%d", h.Owner.PID)
	if h.Owner.BootID == "" {
		boot = "not recorded"
	}
	f.add("boot", boot)
	f.add("started", cmp.Or(startOf(h.Owner), "not recorded"))
	f.add("now", h.Liveness())
	w.signsOfLife(h)
	w.next(next)
	return w.String()
}

// machineOf compares the lock's host and boot with those here. CI runners can share a host name.
func machineOf(h workspace.Lock, here record.Owner) (host, boot string) {
	o := h.Owner
	otherBoot := o.BootID != "" && here.BootID != "" && o.BootID != here.BootID
	host = o.Host + ", this machine"
	switch {
	case !o.SharesHost(here), otherBoot && h.Alive == resource.Perhaps:
		return o.Host + "; this machine is " + here.Host, o.BootID
	case here.BootID == "":
		return host, o.BootID + "; this machine does not report its own"
	case otherBoot:
		return host, o.BootID + "; the machine has restarted since"
	}
	return host, o.BootID + ", the current one"
}

func startOf(o record.Owner) string {
	const tick = time.Second / 100 // on Linux, whatever its timer's rate
	n, err := strconv.Atoi(o.StartTick)
	start := labelled("tick ", o.StartTick)
	if err != nil {
		return start
	}
	return start + ", " + (time.Duration(n) * tick).Round(time.Second).String() + " after that boot"
}

// signsOfLife helps to judge a run on another machine.
func (w *page) signsOfLife(h workspace.Lock) {
	if !h.LastWrite.IsZero() {
		w.labelledLines(2, 11).add("last wrote", words.Age(w.Now, h.LastWrite))
	}
	w.labelledLines(2, 11).add("job", h.Owner.Job)
}
