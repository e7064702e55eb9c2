package record

import "errors"

// SkipDamaged returns nil if err says that a stored entry is damaged. It returns any other error unchanged.
//
// A damaged entry stays unreadable until it is repaired. So it must block neither the plans of other stacks nor the
// repair itself. Any other failure may be temporary, and a command that continued would act on incomplete data.
func SkipDamaged(err error) error {
	if errors.Is(err, ErrDamaged) {
		return nil
	}
	return err
}

// UsableRecords returns the records of a stack that can be decoded.
func UsableRecords(v View, id StackID) ([]Record, error) {
	records, _, err := v.Records(id)
	return records, err
}
