package pipeline

import (
	"cmp"
	"fmt"
	"net/url"
	"strings"

	"reclaim/engine/support/lazy"
	"reclaim/engine/words"
)

// A Repository is the repository whose jobs may assume the roles.
type Repository struct {
	Host string
	Path string // OWNER/NAME, with any subgroups on GitLab
	// OwnerID and ID are GitHub's numbers, which nobody can get by registering the same names later.
	OwnerID string `json:",omitempty"`
	ID      string `json:",omitempty"`
}

const (
	gitHubHost = "github.com"
	gitLabHost = "gitlab.com"
)

// webHosts maps the hosts that serve SSH on port 443 to their sites.
var webHosts = map[string]string{"ssh.github.com": gitHubHost, "altssh.gitlab.com": gitLabHost}

var (
	scpAddress  = lazy.Regexp(`^(?:[^@/]+@)?([\w.-]+):/?(.*)$`)
	hostShape   = lazy.Regexp(`^[a-z0-9-]+(\.[a-z0-9-]+)+$`)
	pathShape   = lazy.Regexp(`^\w[\w.-]*(/\.*[\w-][\w.-]*)+$`)
	pathWithIDs = lazy.Regexp(`^([^@/]+)@(\d+)/([^@/]+)@(\d+)$`)
	idsShape    = lazy.Regexp(`^(\d+ \d+| )$`)
)

// ParseRemote returns the repository at a git remote's address, without any credentials in that address. It returns
// the zero Repository if the address is not that of a repository on the CI system.
func ParseRemote(system System, address string) Repository {
	if !strings.Contains(address, "://") {
		address = scpAddress().ReplaceAllString(address, "ssh://$1/$2")
	}
	parsed, err := url.Parse(address)
	if err != nil {
		return Repository{}
	}
	host := strings.ToLower(parsed.Hostname())
	r := Repository{Host: cmp.Or(webHosts[host], host), Path: strings.TrimSuffix(strings.Trim(parsed.Path, "/"), ".git")}
	if r.check(system) != nil {
		return Repository{}
	}
	return r
}

// ParseRepository reads the value of --repository: OWNER/NAME, GitHub's OWNER@ID/NAME@ID, or a URL. The host defaults
// to that of origin, and then to the CI system's public site.
func ParseRepository(system System, text string, origin Repository) (Repository, error) {
	r := Repository{Host: cmp.Or(origin.Host, string(system)+".com"), Path: text}
	parts := pathWithIDs().FindStringSubmatch(text)
	switch {
	case strings.Contains(text, ":"):
		r = ParseRemote(system, text)
	case parts != nil && system == GitHub:
		r = Repository{Host: gitHubHost, Path: parts[1] + "/" + parts[3], OwnerID: parts[2], ID: parts[4]}
	}
	return r, r.check(system)
}

func (r Repository) check(system System) error {
	isOnSystem := hostShape().MatchString(r.Host) && r.Host != gitHubHost
	if system == GitHub {
		isOnSystem = r.Host == gitHubHost && strings.Count(r.Path, "/") == 1
	}
	if !isOnSystem || !pathShape().MatchString(r.Path) || !idsShape().MatchString(r.OwnerID+" "+r.ID) {
		return words.InitBadRepository.With()
	}
	return nil
}

// String returns HOST/PATH.
func (r Repository) String() string { return r.Host + "/" + r.Path }

// Is reports whether both values name one repository. Both CI systems ignore case in a remote's address.
func (r Repository) Is(other Repository) bool { return strings.EqualFold(r.String(), other.String()) }

// issuer returns the host that signs the jobs' OIDC tokens.
func (s Spec) issuer() string {
	if s.System == GitHub {
		return "token.actions.githubusercontent.com"
	}
	return s.Repository.Host
}

// refKey is IAM's condition key for the branch of a job on GitHub.
const refKey = "token.actions.githubusercontent.com:ref"

// requiredRef returns the value that a role requires of refKey, or "". GitHub's subject for a job with an environment
// has no branch, so the subject alone would let every branch deploy.
func (s Spec) requiredRef(role Role) string {
	if s.System != GitHub || role != Deployer || s.Environment == Preview {
		return ""
	}
	return "refs/heads/" + s.Branch
}

// mayLackRefKey reports whether the account is in a partition for which no source says that it has refKey.
func (s Spec) mayLackRefKey() bool { return s.Home().Partition != "aws" }

// subjects returns the subjects of the OIDC tokens that may assume a role.
func (s Spec) subjects(role Role) (subjects []string) {
	r := s.Repository
	if s.System == GitLab {
		branch := s.Branch
		if role == Planner || s.Environment == Preview {
			branch = "*"
		}
		return []string{"project_path:" + r.Path + ":ref_type:branch:ref:" + branch}
	}
	jobs := []string{"environment:" + s.Environment}
	if role == Planner {
		jobs = []string{"pull_request", "ref:refs/heads/" + s.Branch}
	}
	// GitHub writes a repository with or without its IDs, depending on the repository's age and settings.
	owner, name, _ := strings.Cut(r.Path, "/")
	for _, repository := range []string{r.Path, fmt.Sprintf("%s@%s/%s@%s", owner, r.OwnerID, name, r.ID)} {
		for _, job := range jobs {
			subjects = append(subjects, "repo:"+repository+":"+job)
		}
	}
	return subjects
}
