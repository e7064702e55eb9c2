package verdict

func (k Kind) Unknown() bool { return k == Denied || k == InvalidRead || k == ReadFailed }
func (k Kind) Drifted() bool {
	return k == DriftDiffers || k == DriftOutside || k == DriftGone || k == DriftAnother
}
