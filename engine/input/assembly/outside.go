package assembly

import (
	"path/filepath"
	"slices"

	"reclaim/engine/words"
)

// assetsOutside names the assets that do not lie in the assembly. "cdk synth --no-staging" writes such paths, but so could somebody who hands over
// an assembly in order to get at the user's other files.
func (s *Stack) assetsOutside() (notes []words.Fact) {
	var named []string
	root := followLinks(s.Assembly.Dir)
	for _, a := range s.Assets {
		path := followLinks(a.Path)
		if inner, err := filepath.Rel(root, path); err == nil && filepath.IsLocal(inner) {
			continue
		}
		if !slices.Contains(named, path) { // an asset is listed for each destination
			named = append(named, path)
			notes = append(notes, words.AssetOutside.With(s.Path, path))
		}
	}
	return notes
}

// followLinks returns the real path, as far as it exists.
func followLinks(path string) string {
	if real, err := filepath.EvalSymlinks(path); err == nil {
		return real
	}
	if parent := filepath.Dir(path); parent != path {
		return filepath.Join(followLinks(parent), filepath.Base(path))
	}
	return path
}
