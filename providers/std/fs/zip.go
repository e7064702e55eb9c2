package fs

import (
	"context"
	"path/filepath"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// opZip is the call that packs an archive again.
const opZip = "WriteZip"

type zipProvider struct{ *disk }

func (p *zipProvider) Schema() *resource.Schema { return zipSchema }

// Read returns the archive's hash, which stands for its contents.
func (p *zipProvider) Read(ctx context.Context, key resource.Key) (*resource.Observation, error) {
	return p.read(ctx, key, zipParams)
}

func zipParams(s *fileState) value.Map { return value.Map{paramSourceSha256: value.Of(s.sha)} }

// Create packs the archive. It fails if the path exists.
func (p *zipProvider) Create(ctx context.Context, c resource.Create) (resource.Created, error) {
	return p.createFrom(ctx, zipSchema, c, zipSpec)
}

// Sync packs it again when its bytes are to change.
func (p *zipProvider) Sync(c resource.Change) ([]resource.Call, error) {
	path, err := p.locate(opZip, c.Key)
	if err != nil {
		return nil, err
	}
	w, err := zipSpec(opZip, c.Desired)
	if err != nil || !w.changesBytes(c) {
		return nil, err
	}
	return []resource.Call{p.rewriteCall(opZip, path, c, w)}, nil
}

// Delete removes the archive if it is as recorded. The folders above it stay.
func (p *zipProvider) Delete(ctx context.Context, d resource.Delete) error {
	path, err := p.locate(opDelete, d.Key)
	if err != nil {
		return err
	}
	return p.remove(ctx, path, expectRecorded(path, d.Recorded, zipParams))
}

// Expand adds the hash of the archive that Source gives.
func (p *zipProvider) Expand(ctx context.Context, params value.Map) (value.Map, error) {
	params = params.Without(paramSourceSha256)
	if source := params[paramSource]; source.HasUnknown() {
		return params.With(paramSourceSha256, value.Wait(source.Waits()...)), nil
	}
	w, err := zipSpec(opExpand, params)
	if err != nil {
		return nil, err
	}
	return withSourceSha256(ctx, params, w.write)
}

// zipSpec reads the params of a Std::FS::Zip.
func zipSpec(op string, params value.Map) (spec, error) {
	if err := checkSource(op, params); err != nil {
		return spec{}, err
	}
	source := params.Text(paramSource)
	if source == "" {
		return spec{}, refuse(op, "%s of %s sets no Source; add the file or folder to pack", ZipType, params.Text(paramPath))
	}
	path := params.Text(paramPath)
	if path != "" && within(resolve(path), resolve(source)) {
		return spec{}, refuse(op, "Path %s is inside of Source %s, so the archive would pack itself; move it out", path, source)
	}
	return spec{mode: modePlain, want: params.Text(paramSourceSha256), write: archiveOf(op, source, path)}, nil
}

// within reports whether path is dir or lies in it.
func within(path, dir string) bool {
	rel, err := filepath.Rel(dir, path)
	return err == nil && rel != ".." && !strings.HasPrefix(rel, "../")
}
