package asset

import (
	"archive/tar"
	"archive/zip"
	"compress/gzip"
	"errors"
	"io"
	"os"
	"strings"
)

// An archiveFormat reads and filters one kind of archive.
type archiveFormat interface {
	// survey adds the entries that it can read. A file that is no such archive has none.
	survey(archive *io.SectionReader, s *survey)
	// filter writes an archive with only some of the entries.
	filter(w io.Writer, archive *io.SectionReader, keeps func(name string) bool) error
}

// formatOf returns the format of a file with one of the extensions that the CDK and Lambda treat as archives, or nil.
func formatOf(name string) archiveFormat {
	has := func(extension string) bool { return strings.HasSuffix(strings.ToLower(name), extension) }
	switch {
	case has(".zip"), has(".jar"), has(".war"):
		return zipFormat{}
	case has(".tar"):
		return tarFormat{}
	case has(".tar.gz"), has(".tgz"):
		return tarFormat{isCompressed: true}
	}
	return nil
}

// copyForUpload copies a file. An archive goes without Reclaim's own files, whose patterns are returned. An archive
// that has none keeps its bytes, because a template may state its hash.
func copyForUpload(w io.Writer, file string) (leftOut []string, _ error) {
	format := formatOf(file)
	if format == nil {
		return nil, copyFile(w, file)
	}
	f, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return nil, err
	}
	whole := func() *io.SectionReader { return io.NewSectionReader(f, 0, info.Size()) }
	s := newSurvey(0)
	format.survey(whole(), s)
	leftOut = s.patterns()
	if len(leftOut) == 0 {
		_, err = io.Copy(w, whole())
		return nil, err
	}
	return leftOut, format.filter(w, whole(), s.keeps)
}

type zipFormat struct{}

// openZip accepts entries with any names, because nothing is extracted.
func openZip(archive *io.SectionReader) (*zip.Reader, error) {
	r, err := zip.NewReader(archive, archive.Size())
	if errors.Is(err, zip.ErrInsecurePath) {
		return r, nil
	}
	return r, err
}

func (zipFormat) survey(archive *io.SectionReader, s *survey) {
	r, err := openZip(archive)
	if err == nil {
		s.addZip(r)
	}
}

func (s *survey) addZip(archive *zip.Reader) {
	for _, f := range archive.File {
		s.add(f.Name, f.Open)
	}
}

func (zipFormat) filter(w io.Writer, archive *io.SectionReader, keeps func(string) bool) error {
	r, err := openZip(archive)
	if err != nil {
		return err
	}
	out := zip.NewWriter(w)
	for _, f := range r.File {
		if !keeps(f.Name) {
			continue
		}
		err = copyZipEntry(out, f)
		if err != nil {
			return err
		}
	}
	return out.Close()
}

// copyZipEntry copies an entry without compressing it again. Java's tools compress even the empty content of a folder,
// which Writer.Copy refuses.
func copyZipEntry(out *zip.Writer, f *zip.File) error {
	if !strings.HasSuffix(f.Name, "/") {
		return out.Copy(f)
	}
	header := f.FileHeader
	_, err := out.CreateHeader(&header)
	return err
}

type tarFormat struct{ isCompressed bool }

// each calls visit with the entries in their order.
func (t tarFormat) each(archive io.Reader, visit func(*tar.Header, io.Reader) error) (err error) {
	if t.isCompressed {
		archive, err = gzip.NewReader(archive)
		if err != nil {
			return err
		}
	}
	r := tar.NewReader(archive)
	for {
		header, err := r.Next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err == nil {
			err = visit(header, r)
		}
		if err != nil {
			return err
		}
	}
}

func (t tarFormat) survey(archive *io.SectionReader, s *survey) {
	_ = t.each(archive, func(header *tar.Header, content io.Reader) error { //nolint:errcheck // see archiveFormat
		s.add(header.Name, func() (io.ReadCloser, error) { return io.NopCloser(content), nil })
		return nil
	})
}

func (t tarFormat) filter(w io.Writer, archive *io.SectionReader, keeps func(string) bool) (err error) {
	if t.isCompressed {
		compressor := gzip.NewWriter(w)
		defer func() { err = errors.Join(err, compressor.Close()) }()
		w = compressor
	}
	out := tar.NewWriter(w)
	err = t.each(archive, func(header *tar.Header, content io.Reader) error {
		if !keeps(header.Name) {
			return nil
		}
		err := out.WriteHeader(header)
		if err == nil {
			_, err = io.Copy(out, content)
		}
		return err
	})
	return errors.Join(err, out.Close())
}
