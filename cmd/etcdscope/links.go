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
const noPage = "none"

// saveSiteURL stores the value of --site-url in the settings.
func (a *app) rememberPage() (err error) {
	if a.page == "" {
		return nil
	}
	path := settings.SettingsPath()
	kept := settings.LoadSettings(path)
	if a.page == noPage {
		a.page = ""
	} else if a.page, err = link.SiteURL(a.page); err != nil {
		return fmt.Errorf("--site-url: %w", err)
	}
	kept.SiteURL = a.page
	return settings.SaveSettings(path, kept)
}

// resolveSiteURL returns the base URL for share links, or "". The URL of an opened link has the lowest priority and is
// never saved, so that an untrusted link cannot redirect the user's own links.
func (a *app) pages(opened string) string {
	if !strings.Contains(opened, "#") {
		opened = ""
	}
	opened, _, _ = strings.Cut(opened, "#")
	for _, text := range []string{
		cmp.Or(a.page, a.env("ETCDSCOPE_PAGE")), settings.LoadSettings(settings.SettingsPath()).SiteURL, published, opened,
	} {
		if page, err := link.SiteURL(text); err == nil {
			return page
		}
	}
	return ""
}
