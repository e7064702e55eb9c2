package template

// DidYouMean returns the end of an error message that suggests a similar name, or "" if none is similar.
func DidYouMean(typed string, known []string) string {
	if near := Nearest(typed, known); near != "" {
		return ". Did you mean " + near + "?"
	}
	return ""
}
