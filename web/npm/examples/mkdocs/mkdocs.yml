site_name: Our cluster
site_url: !ENV [SITE_URL, "http://127.0.0.1:8000/"]

# Needs the package's dist folder in docs/kubeloupe.
extra_css:
  - kubeloupe/style.css
extra_javascript:
  - path: kubeloupe/define.js
    type: module

theme:
  name: material
  font: false
  features: [navigation.instant]
  palette:
    - scheme: default
      toggle: { icon: material/weather-night, name: Switch to dark mode }
    - scheme: slate
      toggle: { icon: material/weather-sunny, name: Switch to light mode }
