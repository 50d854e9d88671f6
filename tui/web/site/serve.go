package site

import (
	"mime"
	"net/http"
	"path"
	"strings"
)

// ServeHTTP serves the site from memory, generating each file on first request.
func (s Site) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	name, status := strings.TrimPrefix(r.URL.Path, "/"), http.StatusOK
	if name == "" || strings.HasSuffix(name, "/") {
		name += "index.html"
	}
	if s[name] == nil {
		name, status = "404.html", http.StatusNotFound
	}
	data, err := s[name]()
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", mime.TypeByExtension(path.Ext(name)))
	w.WriteHeader(status)
	_, _ = w.Write(data) // fails only if the client has disconnected
}
