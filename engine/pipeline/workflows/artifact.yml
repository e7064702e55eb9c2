#if output
mkdir -p -- "$BUILD_OUTPUT" # a plan of an earlier run's templates may have no build
#end
#if sam-build
# With build_in_source, the build links to node_modules. Follow only the links that stay in the repository.
find -L "./$BUILD_OUTPUT" \( -name .git -o -name .reclaim \) -prune -o \
  -xtype l ! -exec sh -c 'case $(realpath -eq "$1") in "$(realpath __ROOT__)"/*) ;; *) false; esac' - {} \; \
  -prune -fprint0 planned.links -o -fprint0 planned.files
tar -cf planned.tar --dereference --no-recursion --null ci.plan -T planned.files
tar -rf planned.tar --no-recursion --null -T planned.links
gzip -f planned.tar
#end
#if output-as-it-is
tar -czf planned.tar.gz -- ci.plan "$BUILD_OUTPUT"
#end
#if no-build
tar -czf planned.tar.gz ci.plan
#end
