package main

import (
	"cmp"
	"fmt"
	"strings"

	"etcdscope/tui/link"
	"etcdscope/tui/settings"
)

// published is the URL of the web site built with this binary. cmd/release sets it with -ldflags -X.
var published string

// noSiteURL is the value of --site-url that clears the saved URL.
const noSiteURL = "none"

// saveSiteURL stores the value of --site-url in the settings.
func (a *app) saveSiteURL() (err error) {
	if a.siteURL == "" {
		return nil
	}
	path := settings.SettingsPath()
	saved := settings.LoadSettings(path)
	if a.siteURL == noSiteURL {
		a.siteURL = ""
	} else if a.siteURL, err = link.SiteURL(a.siteURL); err != nil {
		return fmt.Errorf("--site-url: %w", err)
	}
	saved.SiteURL = a.siteURL
	return settings.SaveSettings(path, saved)
}

// resolveSiteURL returns the base URL for share links, or "". The URL of an opened link has the lowest priority and is
// never saved, so that an untrusted link cannot redirect the user's own links.
func (a *app) resolveSiteURL(opened string) string {
	if !strings.Contains(opened, "#") {
		opened = ""
	}
	opened, _, _ = strings.Cut(opened, "#")
	for _, text := range []string{
		cmp.Or(a.siteURL, a.env("ETCDSCOPE_PAGE")), settings.LoadSettings(settings.SettingsPath()).SiteURL, published, opened,
	} {
		if page, err := link.SiteURL(text); err == nil {
			return page
		}
	}
	return ""
}
