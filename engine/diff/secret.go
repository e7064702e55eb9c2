package diff

import "reclaim/engine/value"

// covered returns a read without the secrets that config refers to. One that was sent is compared by its reference, so that a new version of
// it changes nothing; where none was sent, what is there is different, and is not shown.
func covered(read, desired value.Map, sent ...value.Map) value.Map {
	for name, o := range read {
		was := value.Value{}
		for _, s := range sent {
			if !was.IsSet() && s[name].HasReference() {
				was = s[name]
			}
		}
		switch {
		case was.IsSet():
			read = read.With(name, value.Covered(o, was))
		case desired[name].HasReference():
			read = read.With(name, o.AsSensitive())
		}
	}
	return read
}
