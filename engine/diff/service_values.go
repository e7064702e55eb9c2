package diff

import (
	"slices"

	"reclaim/engine/model/value"
)

// IsSetOnlyByService reports whether the undeclared value at a path is still what the service showed after Reclaim's last
// write, and nothing else manages it. fields are the result of comparing in. Items of a list are not told apart.
func IsSetOnlyByService(in Input, fields []Field, path value.Path) bool {
	overlaps := func(other value.Path) bool {
		return value.Path(withoutSubscripts(other)).Overlaps(value.Path(withoutSubscripts(path)))
	}
	param := in.Schema.Param(path.Top())
	if param == nil {
		return false
	}
	echo := newEchoes(in)
	if _, isEchoed := echo.of(param); !isEchoed || slices.ContainsFunc(echo.Lacks, overlaps) {
		return false
	}
	return !slices.ContainsFunc(fields, func(f Field) bool {
		isSomebodys := f.Outside || f.Accepted || f.Keep || f.Overwrites || f.MayBeKept() || f.ManagedBy != ""
		return isSomebodys && overlaps(f.Path)
	})
}
