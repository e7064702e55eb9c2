package fs

import (
	"context"
	"crypto/sha256"
	"slices"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

type fileProvider struct{ *disk }

func (p *fileProvider) Schema() *resource.Schema { return fileSchema }

// Read returns both text and hash, because a file does not show whether it came from Content or Source.
func (p *fileProvider) Read(ctx context.Context, key resource.Key) (*resource.Observation, error) {
	return p.read(ctx, key, fileParams)
}

// read reads a file for either type. params turns it into that type's params.
func (d *disk) read(ctx context.Context, key resource.Key, params func(*fileState) value.Map) (*resource.Observation, error) {
	path, err := d.locate(opRead, key)
	if err != nil {
		return nil, err
	}
	s, err := d.inspect(ctx, opRead, path)
	if err != nil {
		return nil, err
	}
	return s.observation(key, params(s)), nil
}

func fileParams(s *fileState) value.Map {
	return value.Map{
		paramContent:      s.asContent(),
		paramSourceSha256: value.Of(s.sha),
		paramMode:         value.Of(octal(s.info.permissions())),
	}
}

// Create writes the file. It fails if the path exists.
func (p *fileProvider) Create(ctx context.Context, c resource.Create) (resource.Created, error) {
	return p.createFrom(ctx, fileSchema, c, fileSpec)
}

// paramParser turns a type's params into the file that they describe.
type paramParser func(operation string, params value.Map) (spec, error)

// createFrom creates the file that params describe, and returns its outputs.
func (d *disk) createFrom(ctx context.Context, schema *resource.Schema, c resource.Create, parse paramParser) (resource.Created, error) {
	path, err := d.locate(opCreate, c.Key)
	if err != nil {
		return resource.Created{}, err
	}
	w, err := parse(opCreate, c.Params)
	if err != nil {
		return resource.Created{}, err
	}
	done, err := d.create(ctx, path, w)
	if done.sha == "" { // otherwise the file exists, even after an error, and the engine must learn its key
		return resource.Created{}, err
	}
	out := schema.Conceal(output(path, done.sha, done.size), c.Params)
	return resource.Created{Key: c.Key, Output: out, ServedAt: time.Now()}, err
}

// Sync rewrites the file with its mode if the bytes change. Otherwise it changes only the mode.
func (p *fileProvider) Sync(c resource.Change) ([]resource.Call, error) {
	path, err := p.locate(opWrite, c.Key)
	if err != nil {
		return nil, err
	}
	w, err := fileSpec(opWrite, c.Desired)
	if err != nil {
		return nil, err
	}
	writesMode := slices.Contains(c.Write, paramMode)
	if !writesMode && !needsSecretMode(c.Desired) { // a rewrite keeps the mode that the file has now
		w.mode = permissions(c.Observed.Params[paramMode])
	}
	switch {
	case w.changesBytes(c):
		return []resource.Call{p.rewriteCall(opWrite, path, c, w)}, nil
	case writesMode:
		return []resource.Call{{
			Name: opChmod, Detail: "mode " + octal(w.mode), Params: []string{paramMode},
			Run: func(ctx context.Context) error {
				return p.chmod(ctx, path, expectObserved(opChmod, path, c.Observed), w.mode)
			},
		}}, nil
	}
	return nil, nil
}

// changesBytes reports whether the params to write leave the file with other bytes.
func (w spec) changesBytes(c resource.Change) bool {
	writesSource := slices.ContainsFunc(sourceParams(), func(name string) bool { return slices.Contains(c.Write, name) })
	alreadyThere := w.want != "" && w.want == c.Observed.Output[outputSha256].Reveal()
	return writesSource && !alreadyThere
}

// rewriteCall returns the call that replaces the observed file.
func (d *disk) rewriteCall(name, path string, c resource.Change, w spec) resource.Call {
	var params []string
	for _, p := range append(sourceParams(), paramMode) {
		if slices.Contains(c.Write, p) {
			params = append(params, p)
		}
	}
	return resource.Call{
		Name: name, Detail: "content, mode " + octal(w.mode), Params: params,
		Run: func(ctx context.Context) error {
			return d.replace(ctx, name, path, expectObserved(name, path, c.Observed), w)
		},
	}
}

// Unmake has nothing to do before a file is deleted.
func (*disk) Unmake(resource.Delete, *resource.Observation) ([]resource.Call, error) {
	return nil, nil
}

// Delete removes the file if it is as recorded. The folders above it stay.
func (p *fileProvider) Delete(ctx context.Context, d resource.Delete) error {
	path, err := p.locate(opDelete, d.Key)
	if err != nil {
		return err
	}
	return p.remove(ctx, path, expectRecorded(path, normalFile(d.Recorded), fileParams))
}

// Expand adds the hash of what Source names, and spells Mode as a read does.
func (p *fileProvider) Expand(ctx context.Context, params value.Map) (value.Map, error) {
	params = normalFile(params)
	if params[paramSourceSha256].IsSet() {
		params = params.Without(paramSourceSha256)
	}
	source := params[paramSource]
	if params[paramContent].HasUnknown() || source.HasUnknown() || params[paramMode].HasUnknown() {
		if source.IsSet() {
			params = params.With(paramSourceSha256, value.Wait(source.Waits()...))
		}
		return params, nil
	}
	if err := checkFile(opExpand, params); err != nil {
		return params, err
	}
	if _, err := parseMode(opExpand, params[paramMode]); err != nil || !source.IsSet() {
		return params, err
	}
	return withSourceSha256(ctx, params, copyOf(opExpand, source.Reveal()))
}

// withSourceSha256 hashes what would be written.
func withSourceSha256(ctx context.Context, params value.Map, write content) (value.Map, error) {
	h := sha256.New()
	if err := write(ctx, h); err != nil {
		return nil, failed(opExpand, resource.No, err)
	}
	return params.With(paramSourceSha256, value.Of(encode(h.Sum(nil)))), nil
}
