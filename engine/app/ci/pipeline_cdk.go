package ci

import (
	"path"
	"slices"
	"strings"

	"reclaim/engine/input/project"
	"reclaim/engine/input/template"
	"reclaim/engine/pipeline"
	"reclaim/engine/redact"
	"reclaim/engine/words"
)

var installerBuilds = map[project.Installer]pipeline.Build{
	project.NPM:            pipeline.NPMBuild,
	project.PNPM:           pipeline.PNPMBuild,
	project.Yarn:           pipeline.YarnBuild,
	project.UV:             pipeline.UVBuild,
	project.Pip:            pipeline.PipBuild,
	project.OtherInstaller: pipeline.CustomBuild,
}

// findBuild records how the jobs install the app's dependencies, and how they build a CDK app. Any other app needs its
// dependencies only for a test.
func (in *initializer) findBuild() error {
	installer, lockFolder := project.FindInstaller(in.origin.Root, in.dir)
	in.app.Installer = installerBuilds[installer]
	in.app.LockFolder = in.fromRoot(lockFolder)
	isCDK := in.app.Source == pipeline.FromCDK
	if isCDK {
		in.app.Build = in.app.Installer
	}
	installs := isCDK || in.app.HasTest
	if !installs || !installer.IsForNode() {
		return nil
	}
	besideLock, err := project.ReadNodePackage(lockFolder)
	if err != nil {
		return err
	}
	if installer == project.PNPM && besideLock.PackageManager == "" {
		in.warn(words.InitNoPackageManager.With(path.Join(in.app.LockFolder, project.NodePackageFile)))
	}
	if !isCDK {
		return nil
	}
	return in.chooseBuildScript()
}

// chooseBuildScript decides whether the jobs run the build script of the app's package.json. A build command in
// cdk.json takes its place. A script that calls the CDK would run the app without the jobs' context.
func (in *initializer) chooseBuildScript() error {
	settings, err := in.ci.selector.SettingsOf(in.dir)
	if err != nil || settings.HasBuild() {
		return err
	}
	pkg, err := project.ReadNodePackage(in.dir)
	if err != nil || !pkg.HasBuild() {
		return err
	}
	in.app.RunsBuildScript = !pkg.BuildCallsCDK()
	if !in.app.RunsBuildScript {
		in.warn(words.InitSkipsBuild.With(in.spec.AppJob()))
	}
	return nil
}

// warnOfVariables names the environment variables whose values a CDK app has copied into its templates.
func (in *initializer) warnOfVariables() error {
	var names []string
	for _, t := range in.targets {
		if t.CDK == nil {
			continue
		}
		for _, file := range t.CDK.TemplateFiles() {
			parsed, err := template.ParseFile(file)
			if parsed == nil { // Binding has already judged the problems of a template that can be parsed.
				return err
			}
			names = append(names, redact.VariablesIn(parsed)...)
		}
	}
	if len(names) > 0 {
		slices.Sort(names)
		in.warn(words.InitAppVariables.With(strings.Join(slices.Compact(names), ", "), in.spec.AppJob()))
	}
	return nil
}
