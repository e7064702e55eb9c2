package diff

import "reclaim/engine/value"

// covered masks referenced secrets in a read. A sent secret compares by its reference, so rotating it is no change. If none was sent, the
// value differs and stays hidden.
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
