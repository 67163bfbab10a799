# build.py copies this file beside the pages, and adds the navigation.
site_name: netsplit manual
use_directory_urls: false  # A browser opens no index.html for a folder on a disk.
theme:
  name: null
  custom_dir: theme
  static_templates: [search.html]
plugins: [search]
markdown_extensions:
  - toc:
      slugify: !!python/name:markdown.extensions.toc.slugify_unicode
