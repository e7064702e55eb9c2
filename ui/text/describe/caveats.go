package describe

// NoResourceChanged is the result of an app's deploy that has at most stored outputs or settings.
const NoResourceChanged = "no resource changed"

// CountCaveats returns how many notes of the plans will be caveats of their runs.
func (r *Review) CountCaveats() (count int) {
	for _, s := range r.Stacks {
		count += len(s.Plan.Caveats())
	}
	return count
}
