package record

import "runtime"

// SharesHost reports whether a process ran on the host of here, which is a process on this machine.
func (o Owner) SharesHost(here Owner) bool { return o.sharesHostOn(runtime.GOOS, here) }

// IsSameUser reports whether the owner ran as the user of here, on the same machine.
func (o Owner) IsSameUser(here Owner) bool { return o.User == here.User && o.SharesHost(here) }

// sharesHostOn compares host names. A Mac's name changes with its network, so there an equal boot ID is enough.
// On Linux it is not, because all containers of a machine have the same boot ID.
func (o Owner) sharesHostOn(system string, here Owner) bool {
	sameName := o.Host == here.Host
	sameBoot := o.BootID != "" && o.BootID == here.BootID
	return sameName || (sameBoot && system == "darwin")
}
