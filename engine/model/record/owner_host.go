package record

import (
	"cmp"
	"runtime"
)

// SharesHost reports whether a process ran on the host of here, which is a process on this machine.
func (o Owner) SharesHost(here Owner) bool { return o.sharesHostOn(runtime.GOOS, here) }

// Named returns the owner under a person's name, unless that is "".
func (o Owner) Named(person string) Owner {
	if person != "" && person != o.User {
		o.Login = o.SystemUser()
		o.User = person
	}
	return o
}

// SystemUser returns the user that the process ran as. Unlike User, it stays the same if git's configuration changes.
func (o Owner) SystemUser() string { return cmp.Or(o.Login, o.User) }

// IsSameUser reports whether the owner ran as the user of here, on the same machine.
func (o Owner) IsSameUser(here Owner) bool {
	return o.SystemUser() == here.SystemUser() && o.SharesHost(here)
}

// sharesHostOn compares host names. A Mac's name changes with its network, so there an equal boot ID is enough.
// On Linux it is not, because all containers of a machine have the same boot ID.
func (o Owner) sharesHostOn(system string, here Owner) bool {
	sameName := o.Host == here.Host
	sameBoot := o.BootID != "" && o.BootID == here.BootID
	return sameName || (sameBoot && system == "darwin")
}
