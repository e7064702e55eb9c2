package asset

import (
	"context"
	"fmt"
	"io"
	"slices"

	"reclaim/engine/words"
)

// StackImages are the container images of one stack, with the publisher that has the stack's credentials.
type StackImages struct {
	Publisher Publisher
	Images    []Asset
	// OnlyBuild is set for a stack that is not approved yet. Such stacks must come last.
	OnlyBuild bool
}

// ImageProgress shows the work of PublishImages to the user.
type ImageProgress struct {
	// Watch calls run, shows what run writes to output, and returns run's error.
	Watch  func(announcement words.Message, run func(output io.Writer) error) error
	Report func(words.Message)
}

// PublishImages builds all images that are not published yet, and then pushes them, so a failed build pushes nothing.
// It works on one image at a time, because builds share their layers and docker's login.
func PublishImages(ctx context.Context, stacks []StackImages, progress ImageProgress) error {
	images, err := pendingImages(ctx, stacks)
	if err != nil {
		return err
	}
	d := &dockerSession{progress: progress}
	for _, image := range images {
		if err := d.build(ctx, image); err != nil {
			return fmt.Errorf("build the image %s: %w", image.Name, err)
		}
	}
	images = slices.DeleteFunc(images, func(image pendingImage) bool { return image.onlyBuild })
	for i, image := range images {
		progress.Report(words.AssetUploading.With(image.Name))
		if err := d.push(ctx, image); err != nil {
			return fmt.Errorf("upload %s to %s: %w", image.Name, image.Store, err)
		}
		progress.Report(words.AssetUploaded.With(image.Name, i+1, len(images)))
	}
	return nil
}

// A pendingImage is an image that one registry does not have yet.
type pendingImage struct {
	Asset
	publisher Publisher
	registry  Registry
	onlyBuild bool
}

func (i pendingImage) tag() string { return i.registry.Host + "/" + i.Store + ":" + i.Key }

func (i pendingImage) hasSameTag(other pendingImage) bool { return i.tag() == other.tag() }

func (i pendingImage) hasSameSource(other pendingImage) bool {
	return i.Path == other.Path && slices.Equal(i.Image.buildArgs(""), other.Image.buildArgs(""))
}

// pendingImages returns each missing tag once, because the CDK's repository refuses a second push of a tag.
func pendingImages(ctx context.Context, stacks []StackImages) ([]pendingImage, error) {
	var images []pendingImage
	for _, stack := range stacks {
		missing, err := Missing(ctx, stack.Publisher, stack.Images)
		if err != nil {
			return nil, err
		}
		for _, a := range missing {
			registry, err := stack.Publisher.Registry(ctx, a)
			if err != nil {
				return nil, fmt.Errorf("get a login for %s: %w", a.Store, err)
			}
			image := pendingImage{Asset: a, publisher: stack.Publisher, registry: registry, onlyBuild: stack.OnlyBuild}
			if !slices.ContainsFunc(images, image.hasSameTag) {
				images = append(images, image)
			}
		}
	}
	return images, nil
}

// A dockerSession remembers docker's latest login, and the images that docker has built.
type dockerSession struct {
	progress ImageProgress
	login    Registry
	built    []pendingImage
}

func (d *dockerSession) logIn(ctx context.Context, image pendingImage) error {
	r := image.registry
	if d.login == r {
		return nil
	}
	err := image.docker(ctx, r.Password, io.Discard, "login", "--username", r.User, "--password-stdin", r.Host)
	if err != nil {
		return err
	}
	d.login = r
	return nil
}

// build builds an image, or only tags it if the same source was built for another Region or account. It logs in
// first, because the base image may come from the same registry.
func (d *dockerSession) build(ctx context.Context, image pendingImage) error {
	if i := slices.IndexFunc(d.built, image.hasSameSource); i >= 0 {
		return image.docker(ctx, "", io.Discard, "tag", d.built[i].tag(), image.tag())
	}
	if err := d.logIn(ctx, image); err != nil {
		return err
	}
	var copies contextCopies
	defer copies.remove()
	source, err := copies.withoutOwnFiles(image.Asset)
	if err != nil {
		return err
	}
	err = d.progress.Watch(words.AssetBuilding.With(image.Name), func(output io.Writer) error {
		return source.docker(ctx, "", output, source.Image.buildArgs(image.tag())...)
	})
	if err != nil {
		return err
	}
	d.built = append(d.built, image)
	return nil
}

func (d *dockerSession) push(ctx context.Context, image pendingImage) error {
	if err := d.logIn(ctx, image); err != nil {
		return err
	}
	err := image.docker(ctx, "", io.Discard, "push", image.tag())
	if err == nil {
		return nil
	}
	// Tags are immutable, so the push also fails if another deploy was faster.
	published, checkErr := image.publisher.Published(ctx, image.Asset)
	if checkErr == nil && published {
		return nil
	}
	return err
}
