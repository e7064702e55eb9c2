package fs

import (
	"context"
	"fmt"
	"os"
	"path/filepath"

	"reclaim/engine/model/resource"
	"reclaim/engine/support/crash"
)

// Names of calls.
const (
	opCreate = "CreateFile"
	opRead   = "ReadFile"
	opWrite  = "WriteFile"
	opChmod  = "Chmod"
	opDelete = "DeleteFile"
	opExpand = "read source" // only names the step in errors
)

// create writes a new file atomically and durably. It fails if the path exists.
func (d *disk) create(ctx context.Context, path string, w spec) (written, error) {
	crash.At(ctx, crash.BeforeSend)
	t, done, err := d.writeTemp(ctx, opCreate, path, false, w)
	if err != nil {
		return written{}, err
	}
	defer t.discard()
	changed, err := d.commit(ctx, path, t.f, func() error { return t.link(path) })
	switch {
	case !changed:
		return written{}, failed(opCreate, resource.No, err)
	case err != nil:
		return done, failed(opCreate, resource.Yes, fmt.Errorf("%s is there, but may not survive a power cut: %w", path, err))
	}
	return done, nil
}

// replace atomically replaces the observed file, unless it has changed.
func (d *disk) replace(ctx context.Context, op, path string, expect func(*fileState) error, w spec) error {
	crash.At(ctx, crash.BeforeSend)
	before, err := d.expected(ctx, op, path, expect)
	if err != nil {
		return err
	}
	t, _, err := d.writeTemp(ctx, op, path, true, w)
	if err != nil {
		return err
	}
	defer t.discard()
	return d.finish(ctx, op, path, t.f, func() error {
		if err := checkUnchanged(op, path, before); err != nil {
			return err
		}
		if err := os.Rename(t.name, path); err != nil {
			return err
		}
		t.name = "" // it is the target now
		return nil
	})
}

// chmod changes the mode of the file that was observed, if it is still that one.
func (d *disk) chmod(ctx context.Context, path string, expect func(*fileState) error, mode os.FileMode) error {
	crash.At(ctx, crash.BeforeSend)
	before, err := d.expected(ctx, opChmod, path, expect)
	if err != nil {
		return err
	}
	f, err := openPlain(path)
	if err != nil {
		return failed(opChmod, resource.No, err)
	}
	defer f.Close()
	now, err := rawFile{fd: int(f.Fd()), path: path}.stat()
	if err != nil {
		return failed(opChmod, resource.No, err)
	}
	if now.id != before.info.id {
		return changedMeanwhile(opChmod, path)
	}
	if err := f.Chmod(mode); err != nil {
		return failed(opChmod, resource.No, err)
	}
	crash.At(ctx, crash.FileStep)
	if err := f.Sync(); err != nil {
		return failed(opChmod, resource.Yes, err)
	}
	crash.At(ctx, crash.AfterExecuted)
	return nil
}

// remove deletes the file at path, if it is the one expected.
func (d *disk) remove(ctx context.Context, path string, expect func(*fileState) error) error {
	crash.At(ctx, crash.BeforeSend)
	before, err := d.expected(ctx, opDelete, path, expect)
	if err != nil {
		return err
	}
	sweep(opDelete, path)
	return d.finish(ctx, opDelete, path, nil, func() error {
		if err := checkUnchanged(opDelete, path, before); err != nil {
			return err
		}
		if err := os.Remove(path); err != nil {
			return readFailed(opDelete, err)
		}
		return nil
	})
}

// finish commits a change to an existing path.
func (d *disk) finish(ctx context.Context, op, path string, file *os.File, change func() error) error {
	changed, err := d.commit(ctx, path, file, change)
	switch {
	case !changed:
		return failed(op, resource.No, err)
	case err != nil:
		return failed(op, resource.Yes, fmt.Errorf("%s was changed, but the change may not survive a power cut: %w", path, err))
	}
	return nil
}

// commit changes path durably as part of a group, and frees the call's worker slot meanwhile. It changes nothing after the deadline.
func (d *disk) commit(ctx context.Context, path string, file *os.File, change func() error) (changed bool, err error) {
	resource.LeaveSlot(ctx)
	changed, err = d.folders.commit(filepath.Dir(path), file, func() error {
		if err := ctx.Err(); err != nil {
			return err
		}
		crash.At(ctx, crash.FileStep)
		if err := change(); err != nil {
			return err
		}
		crash.At(ctx, crash.FileStep)
		return nil
	})
	if err == nil {
		crash.At(ctx, crash.AfterExecuted)
	}
	return changed, err
}

// expected reads path and checks it with expect (S20).
func (d *disk) expected(ctx context.Context, op, path string, expect func(*fileState) error) (*fileState, error) {
	s, err := d.inspect(ctx, op, path)
	if err != nil {
		return nil, err
	}
	return s, expect(s)
}

// checkUnchanged checks at the last moment that the file is the same and unmodified.
func checkUnchanged(op, path string, before *fileState) error {
	now, err := lstat(path)
	if err != nil {
		return readFailed(op, err)
	}
	if now != before.info {
		return changedMeanwhile(op, path)
	}
	return nil
}

func changedMeanwhile(op, path string) error {
	return mismatch(op, "%s changed while it was read; plan again", path)
}
